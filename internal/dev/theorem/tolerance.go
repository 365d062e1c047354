package theorem

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// judgedRows is the number of rows whose claims get runs. Each row has another failure model.
const judgedRows = 3

// tolerance judges some rows of the table, and reads all rows. Most programs take only one format.
func (t *trial) tolerance() {
	work, formats := toleranceWork, []string{"HTML", "text", "markdown", "latex"}
	if t.boundary == nil {
		formats = []string{pick(t.shares, formats...)}
	} else if t.boundary.large {
		work, formats = largeTableWork, formats[:1] // the page needs no second run
	}
	args := []string{"tolerance", t.path(mainFile), "--effort=1"}
	var reportFlags []string
	if formats[0] == "HTML" {
		reportFlags = []string{"--report", t.path(reportDirectory)}
	}
	var d toleranceDocument
	r := t.execute(&d, work, slices.Concat(args, reportFlags)...)
	written := t.writtenReport()
	if !r.printed || len(d.Tables) == 0 {
		return
	}
	table := d.Tables[0]
	table.setLastCrash(t.lastCrash())
	t.judgeRows(r, table)
	if r.timedOut {
		return
	}
	r.args = args
	for _, format := range formats {
		if format == "HTML" {
			t.readTable("tolerance in HTML", r.command, written, table)
		} else if text, finished := t.repeat(r, "--format="+format); finished {
			t.readTable("tolerance in "+format, text.command, tableReaders[format](text.stdout), table)
		}
	}
}

// setLastCrash restores the crash-until of the directive. Chosen bounds can have an earlier one, which a proof
// does not need.
func (table toleranceTable) setLastCrash(time int) {
	for i := range table.Rows {
		table.Rows[i].Spec.CrashUntil = time
	}
}

var tableReaders = map[string]func(string) page{"text": readText, "markdown": readMarkdown, "latex": readTypeset}

// judgeRows adds the claims of some random rows, that of a smaller instance, and all breaks.
func (t *trial) judgeRows(r result, table toleranceTable) {
	rows := slices.Clone(table.Rows)
	t.shares.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
	judged := 0
	for _, row := range rows {
		source := result{command: r.command + ", row " + row.Name}
		claims := table.claimsOf(row)
		restricted := slices.ContainsFunc(claims, func(c claim) bool { return c.kind == "proved_with" })
		if claims != nil && (judged < judgedRows || (restricted && row.Name == "own")) {
			judged++
			t.addClaims(source, claims)
		}
		for _, o := range []*toleranceOutcome{row.Safety, row.Progress} {
			if o != nil && o.Counterexample != nil && row.Roles == nil {
				t.scripts = append(t.scripts, script{"reported", *o.Spec, o.Counterexample.Scenario()})
			}
		}
	}
}

// claimsOf returns the claims of a row about safety and progress.
func (table toleranceTable) claimsOf(row toleranceRow) (list []claim) {
	add := func(o *toleranceOutcome, properties []string) {
		if o == nil {
			return
		}
		c := claim{properties: properties, ifRestarted: o.IfRestarted, stated: o.Claim, model: row.proofModel(o)}
		switch {
		case o.Verdict == certified:
			c.kind, c.model = "tolerance certifies", *o.Spec
		case o.Verdict == proved:
			c.kind, c.Recovery, c.eventually = "tolerance proves", o.Recovery, o.Eventually
		case o.ProvedWith != "":
			c.kind = "proved_with"
			c.readLimits(o.ProvedWith)
		default:
			return
		}
		c.Settle = !c.bounded()
		for _, role := range row.Roles {
			c.grownRoles = append(c.grownRoles, "role "+role)
		}
		list = append(list, c)
	}
	add(row.Safety, table.Safety)
	add(row.Progress, table.Progress)
	return list
}

// proofModel returns the failure model of a row, except for the faults that its conditions exclude.
func (row toleranceRow) proofModel(o *toleranceOutcome) model {
	m := row.Spec.withBounds(0, 0)
	conditions := strings.Join(cmp.Or(o.Claim, &statedClaim{}).Conditions, "\n")
	excludes := func(faults string) bool { return matching(`without.*\b%s\b`, faults).isIn(conditions) }
	if excludes("message faults") {
		m.NoLoss, m.Delay, m.Twice, m.Lossy, m.Async, m.Reliable = true, 0, false, "", false, false
	}
	if excludes("restarts") {
		m.Restarts = 0
	}
	if excludes("pauses") {
		m.Pauses, m.Pausable = 0, ""
	}
	return m
}

var (
	// Constants are capitalized, and relations are not.
	constantSetting = regexp.MustCompile(`\b[A-Z]\w*=-?\d+`)
	capSetting      = regexp.MustCompile(`\b[a-z][\w-]*=\d+`)
	roleFlag        = regexp.MustCompile(`--role (\S+)`)
)

// readLimits reads the constants and caps of proved_with. Only the command has the nodes of smaller roles.
func (c *claim) readLimits(provedWith string) {
	c.defines = constantSetting.FindAllString(provedWith, -1)
	c.Caps = strings.Join(capSetting.FindAllString(provedWith, -1), ",")
	if c.stated != nil {
		for _, match := range roleFlag.FindAllStringSubmatch(c.stated.Command, -1) {
			c.defines = append(c.defines, "role "+match[1])
		}
	}
}

// readTable checks that each cell has the conditions of the passes that it mentions.
func (t *trial) readTable(frontEnd, command string, p page, table toleranceTable) {
	read := false
	for _, row := range table.Rows {
		cell, source := p.about(row.Name).String(), command+", row "+row.Name
		for _, c := range table.claimsOf(row) {
			t.require(source, cell, c.restrictions())
			// A row that does not hold gives only a word to its better class.
			if c.kind == "tolerance proves" && row.Verdict == proved {
				t.require(source, cell, row.slowest(c).extent())
			} else if c.bounded() && row.Verdict == certified {
				t.require(source, cell, append(c.extent(), c.model.limits()...))
			}
			if c.kind == "proved_with" {
				t.count("read: proved_with")
			}
			read = true
		}
	}
	if read {
		t.require(command, p.String(), table.Spec.limits())
		t.checkBoundary(command, p)
		t.count("read: " + frontEnd)
	}
}

// slowest returns a claim with the longest recovery time of a row, because a cell has only one.
func (row toleranceRow) slowest(c claim) claim {
	for _, o := range []*toleranceOutcome{row.Safety, row.Progress} {
		if o == nil {
			continue
		}
		c.eventually = c.eventually || o.Eventually
		if o.Recovery != nil && c.Recovery != nil {
			c.Recovery = new(max(*c.Recovery, *o.Recovery))
		}
	}
	return c
}
