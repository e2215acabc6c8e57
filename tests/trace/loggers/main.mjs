// LOGGER

class Server {
  id = 1;
  state = "leader";
  currentTerm = 3;
  commitIndex = 1;
  log = [{ term: 1 }, { term: 3 }];

  // biome-ignore lint/correctness/noUnusedFunctionParameters: the calls that the test inserts use them.
  run(args, reply, peer) {
    // CALLS
    for (let task = 0; task < 8; task += 1) this.replicate();
  }

  async replicate() {
    for (let round = 0; round < 10; round += 1) {
      trace(this, { args: { entries: [{ term: 3, command: process.argv[2] }] } });
      await null;
    }
  }
}

new Server().run({ term: 3, candidateId: 1, lastLogIndex: 2, lastLogTerm: 3 }, { term: 3, voteGranted: true }, 2);
