package primarybackup

// View assigns the roles. Views are numbered from 1.
type View struct {
	Number          int
	Primary, Backup string // Backup is "" if there is none
}

// Ping is a server's heartbeat, with the view that it acknowledges. Number 0 means that it has no
// data.
type Ping struct{ Number int }

// Current is the monitor's reply to a ping.
type Current struct{ View View }

// Request is a client's read or write, with the client's sequence number.
type Request struct {
	Number int
	Put    string // the value to write, or "" for a read
}

// Reply returns the value that a request read or wrote.
type Reply struct {
	Number int
	Value  string
}

// Transfer copies the primary's data to the backup of a view.
type Transfer struct {
	Number int
	Data   Data
}

// Transferred acknowledges a Transfer.
type Transferred struct{ Number int }

// Forward sends a request to the backup before the primary applies it.
type Forward struct {
	Number  int // of the view
	Client  string
	Request Request
	Place   int // the request's position in the order of all applied requests
}

// Forwarded acknowledges that the backup has applied a request.
type Forwarded struct{ Number, Place int }
