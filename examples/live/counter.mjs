// A counter in the lin-kv service. Without --cas, concurrent increments overwrite each other.
import process from "node:process";
import { createInterface } from "node:readline";

/** @typedef {Record<string, any>} Body */

let name = "";
let lastId = 0;
/** @type {Map<number, (reply: Body) => void>} */
const pending = new Map();

/** @param {string} dest @param {Body} body */
function send(dest, body) {
  process.stdout.write(JSON.stringify({ src: name, dest, body }) + "\n");
}

/** @param {Body} body @returns {Promise<Body>} */
function store(body) {
  send("lin-kv", { ...body, key: "counter", msg_id: ++lastId });
  return new Promise((resolve) => pending.set(lastId, resolve));
}

/** @param {Body} request @returns {Promise<Body>} */
async function handle(request) {
  if (request.type === "init") {
    name = request.node_id;
    return {};
  }
  for (;;) {
    const { value = 0 } = await store({ type: "read" });
    if (request.type === "read") return { value };
    const sum = value + request.delta;
    const reply = process.argv.includes("--cas")
      ? await store({ type: "cas", from: value, to: sum, create_if_not_exists: true })
      : await store({ type: "write", value: sum });
    if (reply.type !== "error") return {};
  }
}

createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, body } = JSON.parse(line);
  if (body.in_reply_to) {
    pending.get(body.in_reply_to)?.(body);
    pending.delete(body.in_reply_to);
  } else {
    send(src, { ...(await handle(body)), type: body.type + "_ok", in_reply_to: body.msg_id });
  }
});
