// Why a tuple holds in the execution that is shown, or why it does not.
const why = {
  search: null,

  begin(search) {
    this.search = search;
    byId("ask").onsubmit = (event) => {
      event.preventDefault();
      const goal = byId("goal").value.trim();
      if (goal) this.ask(goal);
    };
    byId("back").onclick = () => {
      const [goal] = execution.run.goals.splice(-2);
      if (goal) this.ask(goal);
    };
    byId("full").onchange = () => {
      const goal = execution.run.goals.pop();
      if (goal) this.ask(goal);
      else execution.remember();
    };
  },

  clear() {
    byId("goal").value = "";
    byId("why-title").textContent = "Click a tuple in a table or diagram, or enter one: log(\"b\", _)@3 matches any second column at time 3.";
    byId("why-text").textContent = "";
    byId("why-picture").replaceChildren();
    byId("others").replaceChildren();
    byId("back").disabled = true;
  },

  // ask explains a goal. Others are what else the same click could mean.
  ask(goal, others = []) {
    const { result } = this.search;
    const { run } = result;
    this.clear();
    this.say("", "");
    execution.view("why");
    byId("goal").value = goal;
    return this.search.start("view", result, "explaining", async (ask) => {
      let because;
      try {
        because = await ask("why", { ...result.about(run.number), goal, full: byId("full").checked });
      } catch (error) {
        if (!(error instanceof Failed)) throw error;
        this.say(error.message, "");
        byId("back").disabled = run.goals.length < 2;
        return;
      }
      run.goals.push(goal);
      byId("back").disabled = run.goals.length < 2;
      byId("others").replaceChildren(...others.filter((g) => g !== goal).map((g) => button(g, () => this.ask(g, others))));
      this.say((because.holds ? "Why " : "Why not ") + because.goal, because.text);
      picture(byId("why-picture"), because.lineage, "lineage of " + because.goal);
      execution.view("why");
      byId("view-why").scrollIntoView({ block: "nearest" });
    });
  },

  say(title, text) {
    byId("why-title").textContent = title;
    showOutput(byId("why-text"), text);
    byId("why-picture").replaceChildren();
  },
};
