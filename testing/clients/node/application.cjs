// The Node.js application of testing/bench/sick-member: node application.cjs PREFIX ENDPOINT...
//
// It uses etcd3 with its default retries, as testing/bench/applications.py describes, and prints the records of testing/bench/client_log.py.
const { once } = require('node:events');
const { readFileSync } = require('node:fs');
const { createInterface } = require('node:readline');
const { setTimeout: sleep } = require('node:timers/promises');
const { Etcd3 } = require('etcd3');

const INTERVAL_MILLIS = Number(process.env.INTERVAL_MILLIS);
const LEASE_SECONDS = 10;
const VALUE_BYTES = 2048;
const KEYS = 32;

const [prefix, ...hosts] = process.argv.slice(2);
const lastKey = `${prefix}rare-last`;
const catchUpMillis = 1000 * process.env.CATCH_UP_SECONDS;
const inputEnded = once(createInterface({ input: process.stdin }), 'close');

const now = process.hrtime.bigint;
const record = (...fields) => console.log(fields.join(' ').replaceAll('\n', ' '));

function connect(deadlineMillis) {
  const { CA_FILE, PASSWORD } = process.env;
  return new Etcd3({
    hosts,
    credentials: CA_FILE && { rootCertificate: readFileSync(CA_FILE) },
    grpcOptions: CA_FILE && { 'grpc.ssl_target_name_override': 'localhost' },
    auth: PASSWORD && { username: 'root', password: PASSWORD },
    defaultCallOptions: call => (deadlineMillis && !call.isStream ? { deadline: Date.now() + deadlineMillis } : {}),
  });
}

async function request(kind, key, call) {
  const start = now();
  const abandoned = inputEnded.then(() => sleep(catchUpMillis)).then(() => Promise.reject(new Error('no response')));
  try {
    const response = await Promise.race([call(start).exec(), abandoned]);
    record(kind, start, now(), key, response.header.revision);
    return true;
  } catch (error) {
    record(kind, start, now(), key, 'failed', error.message);
    return false;
  }
}

const put = (client, key) => request('put', key, start => client.put(key).value(`${start}`.padEnd(VALUE_BYTES)));
const get = (client, key) => request('get', key, () => client.get(key));

// Opens a watch and a lease at one host. The library picks a host with Math.random, which must not decide how a run ends.
async function openStreams(number) {
  const random = Math.random;
  Math.random = () => (number + 0.5) / hosts.length;
  const client = connect(0);
  const name = `${prefix}plain${number}`;
  const watcher = client.watch().prefix(prefix).watcher();
  const [created] = await once(watcher, 'connected');
  record('watch', name, prefix, created.header.revision);
  const done = new Promise(resolve => {
    watcher.on('put', kv => {
      record('event', name, now(), `${kv.key},,0,${kv.mod_revision},0`);
      if (`${kv.key}` === lastKey) resolve();
    });
    watcher.on('error', error => resolve(record('ended', name, error.message)));
  });
  await once(client.lease(LEASE_SECONDS).once('lost', () => record('lost', number)), 'keepaliveSucceeded');
  Math.random = random;
  return { done };
}

async function main() {
  const watches = [];
  for (const number of hosts.keys()) {
    watches.push(await openStreams(number));
  }
  const client = connect(1000 * process.env.DEADLINE_SECONDS);
  const requests = [];
  let round = 0;
  const rounds = setInterval(() => requests.push(get(client, prefix + (round % KEYS)), put(client, prefix + (++round % KEYS))), INTERVAL_MILLIS);
  await inputEnded;
  clearInterval(rounds);
  await Promise.all(requests);
  while (!(await put(client, lastKey))) {
    await sleep(INTERVAL_MILLIS);
  }
  await Promise.race([Promise.all(watches.map(watch => watch.done)), sleep(catchUpMillis)]);
  process.exit(0);
}

main();
