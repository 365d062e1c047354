// Everything that the page shows below its buttons is one Result. A search replaces it as a whole,
// so the verdict of one program never appears beside the run of another.

/**
 * @typedef {object} Project A program with its settings, as the engine takes it.
 * @property {string} main
 * @property {Record<string, string>} files
 * @property {Record<string, string>} settings
 */

/**
 * @typedef {object} Found A counterexample, a witness, or the failure-free run.
 * @property {string} name
 * @property {object} scenario
 */

/**
 * @typedef {object} Run The execution that is shown.
 * @property {number} number its index in the result's executions
 * @property {object} ran the engine's answer, with the figures and tables
 * @property {string[]} goals the tuples that were explained in it, in order
 */

class Result {
  /** @type {Found} */
  static failureFree = { name: "without faults", scenario: { omissions: [], crashes: [] } };

  /** @type {Run | null} It is null while an execution is being drawn, or after that was cancelled. */
  run = null;

  /**
   * @param {Project} project
   * @param {{effort?: number, all?: boolean}} options of the search
   * @param {{found: Found[], witnesses?: Found[]} | null} verdict null if the program was only run
   * @param {object} engine the worker that has searched. It answers all further requests about this
   *   result, because it has cached the bounds, and because the next search then cannot delay them.
   */
  constructor(project, options, verdict, engine) {
    this.project = project;
    this.key = JSON.stringify(project);
    this.options = options;
    this.verdict = verdict;
    this.engine = engine;
    this.executions = [Result.failureFree, ...(verdict?.witnesses ?? verdict?.found ?? [])];
  }

  /**
   * Returns the parameters of a request about an execution.
   * @param {number} number
   */
  about(number) {
    return { ...this.project, effort: this.options.effort, scenario: this.executions[number].scenario };
  }
}

Object.assign(globalThis, { Result });
