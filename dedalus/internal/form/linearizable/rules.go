package linearizable

// The monitor holds every configuration that explains the history so far: the object's state, and for each
// slot whether its operation has taken effect, and with which result. It stores no times, so its state is
// finite. Certificates depend on these rules.
//
// Each helper has a further first column, 0, which is no node and so is never down. K is the key, if any,
// and A stands for the arguments.

// historyRules record the operations. Only the first call and the first return of each one count.
const historyRules = `
invoked(C, Id, Op, K, A) :- call(C, Id, Op, K, A);
answered(C, Id, R) :- done(C, Id, R);
operation(C, Id, Op, K, A) :- (invoked(C, Id, Op, K, A) or called(C, Id, Op, K, A));
called(C, Id, Op, K, A)@next :- operation(C, Id, Op, K, A);
result(C, Id, R) :- (answered(C, Id, R) or returned(C, Id, R));
returned(C, Id, R)@next :- result(C, Id, R);
begins(C, K, Id) :- invoked(C, Id, _, K, AnyA), notin called(C, Id, _, AnyK, AnyA);
ends(C, Id) :- answered(C, Id, _), notin returned(C, Id, _);
violated() :- answered(C, Id, R), result(C, Id, Other), R != Other;
uncalled(C, Id, R) :- answered(C, Id, R), notin operation(C, Id, _, AnyK, AnyA);
stranger(C) :- invoked(C, _, _, AnyK, AnyA), notin client(C);
unknown(C, Id, Op, K, A) :- invoked(C, Id, Op, K, A), notin known(Op);`

// reusedRule is instantiated for each column in which two calls can differ.
const reusedRule = `reused(C, Id, Later, Earlier) :- invoked(C, Id, Later), operation(C, Id, Earlier), X != Y;`

// These rules are instantiated for the operations to which they apply.
const (
	checkedRule   = `outcome(C, Id, R) :- ends(C, Id), answered(C, Id, R), operation(C, Id, Op, AnyK, AnyA);`
	uncheckedRule = `outcome(C, Id, Zero) :- ends(C, Id), operation(C, Id, Op, AnyK, AnyA);`
	changesRule   = `changed(K) :- operation(_, _, Op, K, AnyA);`
	observesRule  = `judged() :- ends(C, Id), operation(C, Id, Op, K, AnyA), changed(K);`
)

// seatRules give a client's slot to the smallest operation that is still unseated. If the slot's previous
// operation returns in this round, that one has turn 1 and the new one has turn 2.
const seatRules = `
takes(C, K, min<Id>) :- unseated(C, K, Id), notin stays(C, K, Slot, _);
seated(C, K, Slot, 1, Id) :- takes(C, K, Id), notin held(C, K, Slot, _);
seated(C, K, Slot, 2, Id) :- takes(C, K, Id), held(C, K, Slot, Other), Other != Id;
passed(C, K, Id) :- unseated(C, K, Id), (stays(C, K, Slot, Other) or takes(C, K, Other)), Other != Id;`

// enoughRule changes no run. It lets symbolic evaluation see that a client with few IDs needs few slots.
const enoughRule = `unseated(C, K, Id) :- passed(C, K, Id), total(C, K, N), N >= Slot;`

// slotRules describe the operation in each slot. An operation cannot take effect while a slot J has only had
// turn T, if a later turn of J returns in the round of the call.
const slotRules = `
seated(C, K, I, 1, Id) :- held(C, K, I, Id);
stays(C, K, I, Id) :- held(C, K, I, Id), notin ends(C, Id);
held(C, K, I, Id)@next :- seated(C, K, I, _, Id), notin ends(C, Id);
runs(C, K, I, Turn, Op, A) :- seated(C, K, I, Turn, Id), operation(C, Id, Op, K, A);
returns(C, K, I, Turn, R) :- seated(C, K, I, Turn, Id), outcome(C, Id, R);
blocked(C, K, I, Turn, J, T) :-
    seated(C, K, I, Turn, Id), begins(C, K, Id), seated(C, K, J, U, Other), I != J, ends(C, Other),
    (notin begins(C, K, Other) or notin ends(C, Id)), (T == 0 or T == 1, U == 2);`

// effectRules let the operation in a slot take effect. A slot has two columns: the last turn that has taken
// effect, and its result. Each rule of the object is inlined, which keeps the ground rules free of cycles.
var effectRules = [...]string{
	`config(K, Next, Before, 1, R, After) :- config(K, S, Before, 0, Zero, After), runs(Client, K, Slot, 1, Op, A);`,
	`config(K, Next, Before, 2, R, After) :-
    config(K, S, Before, 1, Previous, After), returns(Client, K, Slot, 1, Previous), runs(Client, K, Slot, 2, Op, A);`,
}

// returnRules keep the configurations that agree with the returns in one slot, and free that slot.
const returnRules = `
out(K, S, Before, T, R, After) :- in(K, S, Before, T, R, After), T < 2, notin returns(Client, K, Slot, 1, _);
out(K, S, Before, 0, Zero, After) :-
    in(K, S, Before, 1, R, After), returns(Client, K, Slot, 1, R), notin returns(Client, K, Slot, 2, _);
out(K, S, Before, 1, R, After) :- in(K, S, Before, 2, R, After), notin returns(Client, K, Slot, 2, _);
out(K, S, Before, 0, Zero, After) :- in(K, S, Before, 2, R, After), returns(Client, K, Slot, 2, R);`

// verdictRules carry the configurations into the next round. The violation is that none is left. The property
// is vacuous unless judged holds at some time.
const verdictRules = `
config(K, Initial) :- begins(_, K, _), notin called(_, _, _, K, AnyA);
config(K, S, Slots) :- kept(K, S, Slots);
kept(K, S, Slots)@next :- out(K, S, Slots);
violated() :- ends(C, Id), operation(C, Id, _, K, AnyA), notin out(K, AnyConfig);
judged() :- violated();
never(Name) :- judged(), violated();`

// crossingRules make `per key` sound. Within a round, only a client's own return and call are ordered. That
// is no interval order, so each key can have a valid order although the whole history has none. The orders
// then form a cycle: in one round, each of some clients goes from one key to the next, and on each of these
// keys the call of the client that arrives takes effect before the return of the one that leaves.
//
// From its first such crossing on, a key gets a second, strict search, in which the call waits for the return.
const crossingRules = `
moves(C, K, Id, To, New) :-
    ends(C, Id), operation(C, Id, _, K, AnyA), begins(C, To, New), K != To, (notin begins(C, K, Id) or notin ends(C, New));
leads(K, To) :- moves(_, K, _, To, _);
leads(K, To) :- leads(K, Via), moves(_, Via, _, To, _);
crossing(K, To) :- moves(_, K, _, To, _), leads(To, K);
waits(D, K, I, Turn, C, J, T) :-
    moves(D, From, _, K, Id), crossing(From, K), seated(D, K, I, Turn, Id),
    moves(C, K, Other, To, _), crossing(K, To), seated(C, K, J, U, Other), C != D, (T == 0 or T == 1, U == 2);`

// strictVerdictRules start the strict search from the configurations of the first. The violation is a cycle
// of crossings whose keys all have no strict order.
const strictVerdictRules = `
config(K, Initial) :- crossing(K, _), notin called(_, _, _, K, AnyA);
config(K, S, Slots) :- crossing(K, _), notin crossed(K, _), lenient(K, S, Slots);
config(K, S, Slots) :- kept(K, S, Slots);
kept(K, S, Slots)@next :- out(K, S, Slots);
crosses(K, To) :- (crossing(K, To) or crossed(K, To));
crossed(K, To)@next :- crosses(K, To);
overtaken(K, To) :- crosses(K, To), notin out(K, AnyConfig);
chain(K, To) :- overtaken(K, To);
chain(K, To) :- chain(K, Via), overtaken(Via, To);
violated() :- chain(K, K);`
