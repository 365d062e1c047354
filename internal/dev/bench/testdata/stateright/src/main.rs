//! The two-phase commit of explore/twopc_test.go as a Stateright actor model. It takes the number
//! of resource managers, checks atomicity on one thread, and prints the number of distinct states.

use stateright::actor::{Actor, ActorModel, Id, Network, Out, model_timeout};
use stateright::{Checker, Expectation, Model};
use std::borrow::Cow;

#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
enum Message {
    Prepared,
    Commit,
    Abort,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
enum Timer {
    Abort,
    Prepare,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    Working,
    Prepared,
    Committed,
    Aborted,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State {
    phase: Phase,
    votes: u32,
}

/// Actor 0 is the transaction manager; the others are resource managers.
#[derive(Clone)]
struct Manager {
    resources: usize,
}

impl Manager {
    fn broadcast(&self, message: Message, out: &mut Out<Self>) {
        for i in 1..=self.resources {
            out.send(Id::from(i), message.clone());
        }
    }
}

impl Actor for Manager {
    type Msg = Message;
    type State = State;
    type Timer = Timer;
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, _: &Option<()>, out: &mut Out<Self>) -> State {
        out.set_timer(Timer::Abort, model_timeout());
        if usize::from(id) != 0 {
            out.set_timer(Timer::Prepare, model_timeout());
        }
        State {
            phase: Phase::Working,
            votes: 0,
        }
    }

    fn on_timeout(&self, id: Id, state: &mut Cow<State>, timer: &Timer, out: &mut Out<Self>) {
        let state = state.to_mut();
        if usize::from(id) == 0 {
            state.phase = Phase::Aborted;
            self.broadcast(Message::Abort, out);
        } else if *timer == Timer::Prepare {
            state.phase = Phase::Prepared;
            out.cancel_timer(Timer::Abort);
            out.send(Id::from(0), Message::Prepared);
        } else {
            state.phase = Phase::Aborted;
            out.cancel_timer(Timer::Prepare);
        }
    }

    fn on_msg(
        &self,
        _: Id,
        state: &mut Cow<State>,
        from: Id,
        message: Message,
        out: &mut Out<Self>,
    ) {
        let state = state.to_mut();
        match message {
            Message::Prepared if state.phase == Phase::Working => {
                state.votes |= 1 << usize::from(from);
                if state.votes.count_ones() as usize == self.resources {
                    state.phase = Phase::Committed;
                    out.cancel_timer(Timer::Abort);
                    self.broadcast(Message::Commit, out);
                }
            }
            Message::Prepared => {}
            Message::Commit => state.phase = Phase::Committed,
            Message::Abort => {
                state.phase = Phase::Aborted;
                out.cancel_timer(Timer::Abort);
                out.cancel_timer(Timer::Prepare);
            }
        }
    }
}

fn main() {
    let argument = std::env::args().nth(1).unwrap_or_default();
    let resources: usize = argument.parse().expect("usage: twopc RESOURCE-MANAGERS");
    let checker = ActorModel::new((), ())
        .actors((0..=resources).map(|_| Manager { resources }))
        .init_network(Network::new_unordered_nonduplicating([]))
        .property(Expectation::Always, "atomic", |_, system| {
            let reached = |phase| system.actor_states.iter().any(|s| s.phase == phase);
            !(reached(Phase::Committed) && reached(Phase::Aborted))
        })
        .checker()
        .threads(1)
        .spawn_bfs()
        .join();
    checker.assert_properties();
    println!("{} states", checker.unique_state_count());
}
