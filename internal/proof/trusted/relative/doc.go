// Package relative rewrites rules so that they compute with times relative to the current round.
// A proof by lemmas trusts it, except for the choice of floors.
//
// # Images
//
// A column holds times if a rule can put a reading of a clock in it (columns.go). Each such column
// has a floor. In round T, the image of the time V is V − T, or the floor if that is larger. A value
// at its floor is old: it stands for itself and for all earlier times. A state therefore has finitely
// many images, however long the run is and however many old messages are in flight.
//
// A time that a rule states as a plain integer C becomes Z + C, in which Z is the image of time 0.
//
// # The claim
//
// Assume that a round begins with the images of the tuples of a real round. Then, for some value of
// the inputs that this package adds, either the rewritten rules derive exactly the images of the real
// tuples, or the relation Vague has a tuple. The caller treats that as a violation, so the claim
// holds for any floors. Poor floors cost only a proof.
//
// # The argument
//
// It is an induction over the strata, and over the derivations within one. A rule is first brought
// into a normal form (normal_check.go), in which each time in a positive atom is a variable of its own. An
// abstract instance of such atoms is the image of some real instance, and the converse holds too.
// Only comparisons and negated atoms can distinguish the real instances with one image, and only if a
// value is old. So each of those premises has branches (branches.go):
//
//   - A certain branch holds only if the premise holds in all real instances with that image.
//   - If it holds in some real instance, a certain or a doubtful branch holds.
//
// The instances with only certain branches derive the head, and so derive only images. The others
// offer it to an input, which can pick the remaining images (rewrite.go):
//
//	head(X) :- certain branches;
//	possible(X) :- branches of which one is doubtful;
//	head(X) :- possible(X), guess(X);
//
// A head or a negated atom needs the image of a term such as V + 5. If V is old and the term exceeds
// the column's floor, that image is unknown, and the rule derives Vague.
//
// Two refinements remove doubts that would defeat nearly every proof. A deletion of an old tuple
// must be able to succeed (covered.go), and so must a max or min of times (extremes.go).
//
// Relative times do not overflow where real ones do. So the rules must add only small numbers to a
// time (magnitude.go). A run is assumed to have fewer than 2^50 rounds, and to move a stored time back
// fewer than 2^30 times.
//
// The rewritten rules fire at the same nodes as the given ones, unless an @next rule writes at another node. The
// caller must refuse such a rule beforehand if nodes can go down.
package relative
