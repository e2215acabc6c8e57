// In the sandbox: tries the learner's servers in many runs, and plays single runs for the picture. sandbox.js puts this file
// after server.js and the glue code of the program, and sends the jobs.

const SECOND = 1_000_000;
/** The search for a shorter run ends after this many calls, in about half a second. A time would give each computer another run. */
const SHORTEN_CALLS = 12_000;
/** How long a run goes on after what it shows. */
const AFTERWARDS = 5 * SECOND;

/** A request every 400 ms. */
const requests = (from, until) => Array.from({ length: (until - from) / 400 + 1 }, (_, at) => `${(from + 400 * at) * 1_000} request C${1 + (at % 3)} set x ${at + 1}`);

/**
 * Runs in which a cluster must get something done, which no rule for a single decision demands. Each is `about` something,
 * and is checked at its `end`.
 */
const SCENES = [
  { about: "There are no faults in this run.", isCalm: true, acts: requests(1_000, 2_200), end: 3 * SECOND },
  // Two candidates in one term are rare otherwise.
  { about: "In this run, messages are slow at first.", acts: ["0 latency 60ms", `${0.6 * SECOND} latency 5ms`, ...requests(1_600, 2_000)], end: 2.6 * SECOND },
  { about: "In this run, S4 and S5 are down.", acts: ["0 crash S4", "0 crash S5", ...requests(1_000, 2_200)], end: 3 * SECOND },
  {
    about: "In this run, S5 misses some entries and an election, and then the network is healed.",
    acts: ["0 partition S5", ...requests(1_000, 1_800), `${2 * SECOND} partition S1 | S2 | S3 | S4`, `${2.7 * SECOND} heal`, ...requests(3_600, 4_400)],
    end: 5.4 * SECOND,
  },
];

/** Why a cluster that has had enough time isn't done, if it isn't. */
function symptom({ all, calls }, isCalm) {
  const running = all.filter((server) => server?.seen).map(({ seen }) => seen);
  const term = Math.max(...running.map(({ currentTerm }) => currentTerm));
  const leader = running.find(({ state, currentTerm }) => state === "leader" && currentTerm === term);
  const was = (state) => calls.some(({ after }) => after?.state === state);
  const [behind, uninformed] = [({ log }) => log.length, ({ commitIndex }) => commitIndex].map((of) => leader && running.find((seen) => of(seen) < of(leader)));
  const found = (sign, server, number) => ({ sign, server: server?.me, leader: leader?.me, number, running: running.length });
  if (!was("leader")) return found(was("candidate") ? "NoLeader" : calls.some(({ sent }) => sent.length) ? "NoCandidate" : "NoElection");
  const beats = calls.every(({ name, sent }) => name !== "onHeartbeat" || sent.length) && calls.some(({ name }) => name === "onHeartbeat");
  if (isCalm && 4 < term) return found(beats ? "Restless" : "NoHeartbeat", null, term);
  if (!leader) return found("NoLeader");
  if (leader.log.length === 0) return found("NoEntry");
  if (behind) return found("Behind", behind, behind.log.length + 1);
  if (leader.commitIndex < leader.log.length) return found("NoCommit", leader, leader.commitIndex + 1);
  return uninformed && found("Uninformed", uninformed, uninformed.commitIndex + 1);
}

/** A call without what only the sandbox needs. A candidate's call has the replies of this election. */
function described(call, { calls }) {
  if (!call) return undefined;
  const own = calls.slice(0, calls.indexOf(call) + 1).filter(({ server }) => server === call.server);
  const election = own.slice(own.findLastIndex(({ name }) => name === "onElectionTimeout") + 1);
  const heard = election.filter(({ name }) => name === "onVote").map(({ peer, args, reply }) => ({ peer, args, reply }));
  const plain = (seen) => seen && { ...seen, entries: undefined };
  const before = call.before ?? own.at(-2)?.after;
  return { ...call, sent: undefined, heard, before: plain(before), after: plain(call.after) };
}

/** What went wrong first in the latest run. If it is `strict`, a mistake that does no harm counts, too. */
function wrongIn(run, servers, isStrict) {
  const verdict = JSON.parse(run.verdict(isStrict));
  if (verdict) {
    const { event, server } = verdict;
    // A message that the judge has inferred has the line of its receiver.
    const own = server ? servers.calls.slice(0, JSON.parse(event).call + 1).filter((call) => call.server === server) : [];
    // The judge notices a vote that was never kept only in the next call.
    const isUnkept = verdict.sign === "ChangedVote" && own.at(-1)?.before?.votedFor === own.at(-1)?.after?.votedFor;
    const call = (isUnkept && own.findLast(({ result }) => result?.voteGranted)) || own.at(-1);
    return { ...verdict, event: undefined, call: described(call, servers) };
  }
  if (servers.error) {
    const { error, call } = servers.error;
    const sign = error instanceof Misuse ? error.sign : "Thrown";
    return { sign, headline: String(error?.message ?? error), stack: String(error?.stack ?? ""), call: described(call, servers), at: run.end() };
  }
  return run.is_stuck() ? { ...(symptom(servers) ?? { sign: "NoAnswer" }), about: "In this run, all faults were repaired in the end." } : undefined;
}

/** Does something with a run, and frees its memory. */
function using(run, use) {
  try {
    return use(run);
  } finally {
    run.free();
  }
}

function serve(port, create, opened) {
  /** The simulated world and its judge (src/sandbox.rs). */
  let simulation;
  const servers = new Servers(create);
  const tell = (id, news) => port.postMessage(JSON.stringify({ id, ...news }));
  /** Lets other jobs in. */
  const pause = () => new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });

  /** A run for the picture. */
  const film = ({ seed, acts, end }, isStrict) =>
    using(simulation.play(servers, seed, acts.join("\n"), end), (run) => ({ film: { seed, acts, end }, log: run.log(), wrong: wrongIn(run, servers, isStrict), isOver: Boolean(servers.error) }));

  /** What a scene shows. Elections take a random time, so what is still to do gets more. */
  function inScene({ about, acts, end, isCalm }, isStrict) {
    const look = (acts, end, isCalm) => using(simulation.play(servers, 1, acts.join("\n"), end), (run) => wrongIn(run, servers, isStrict) ?? symptom(servers, isCalm));
    const wrong = look(acts, end, isCalm);
    const isLate = wrong && !wrong.headline && !["Restless", "NoHeartbeat"].includes(wrong.sign);
    const later = end / 1_000 + 400;
    if (!wrong || (isLate && !look([...acts, ...requests(later, later + 2_000)], end + 4 * SECOND))) return undefined;
    return { wrong: wrong.headline ? wrong : { ...wrong, about, at: end }, film: { seed: 1, acts, end: end + AFTERWARDS } };
  }

  async function check(id, { faults, runs, seconds, isStrict, isBrief }) {
    const fail = (wrong, shown) => {
      const played = isBrief ? {} : film(shown, isStrict);
      // A symptom is only seen at the end of its run.
      tell(id, { ...played, wrong: (wrong.headline && played.wrong) || wrong, isDone: true });
    };
    for (const scene of SCENES) {
      const found = inScene(scene, isStrict);
      if (found) {
        tell(id, { wrong: found.wrong });
        return fail(found.wrong, found.film);
      }
      tell(id, { runs: 0 });
    }
    if (!isBrief) tell(id, film({ seed: 1, acts: SCENES[0].acts, end: 2 * AFTERWARDS }, isStrict));
    const counts = { elections: 0, starts: 0, commits: 0 };
    for (let seed = 1; seed <= runs; seed += 1) {
      await pause();
      const run = simulation.attempt(servers, seed, faults, seconds);
      const wrong = wrongIn(run, servers, isStrict);
      if (wrong) {
        tell(id, { wrong, runs: seed });
        const short = isBrief ? run : run.shortened(servers, SHORTEN_CALLS);
        const [acts, end] = using(short, () => [short.acts().split("\n").filter(Boolean), short.end()]);
        const until = Math.min(end, wrong.at ?? end);
        // Without what happens after a harmless mistake. After a repair, clients ask as in the check.
        const shown = wrong.headline ? acts.filter((act) => parseInt(act, 10) <= Math.max(until, end * Number(!wrong.isHarmless))) : [...acts, ...requests(seconds * 1_000 + 1_000, seconds * 1_000 + 3_000)];
        return fail({ at: seconds * SECOND + 4 * SECOND, ...wrong }, { seed, acts: shown, end: (wrong.headline ? Math.max(until, end) : seconds * SECOND) + AFTERWARDS });
      }
      run.free();
      counts.elections += servers.calls.filter(({ name }) => name === "onElectionTimeout").length;
      counts.starts += servers.calls.filter(({ name }) => name === "start").length - 5;
      counts.commits += Math.max(...servers.all.map((server) => server?.applied ?? 0).filter(Number.isFinite));
      tell(id, { runs: seed });
    }
    tell(id, { runs, counts, isDone: true });
  }

  port.onmessage = async ({ data: { id, isLoud, ...job } }) => {
    // After a silence, the page wants to know which function doesn't return.
    servers.beforeCall = isLoud ? (name) => tell(id, { calling: name }) : () => {};
    try {
      simulation = await opened;
      if (job.check) await check(id, job.check);
      else tell(id, { ...film(job.film, job.isStrict), isDone: true });
    } catch (error) {
      tell(id, { wrong: { sign: "Broken", headline: String(error?.message ?? error) }, isDone: true });
    }
  };
}

/** The learner's file, as a function. It follows this one, and never sees the port. program.js assigns it. */
let learner;
addEventListener("message", (event) => {
  event.stopImmediatePropagation();
  const [module, ...parts] = event.data;
  initSync({ module, parts });
  serve(event.ports[0], learner, open_simulation());
}, { once: true });
