package decide

// DecideWithin lets a test end the effort at any point.
var DecideWithin = decideWithin
