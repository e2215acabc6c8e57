// Random choices that a seed decides.

export class Dice {
  #state;

  constructor(seed) {
    this.#state = seed;
    // Neighbouring seeds would start alike.
    for (let round = 0; round < 5; round += 1) this.#roll();
  }

  /** A fraction below 1: Mulberry32. */
  #roll() {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  /** A whole number from `least` to `most`. */
  number(least, most) {
    return least + Math.floor(this.#roll() * (most - least + 1));
  }

  percent(chance) {
    return this.#roll() * 100 < chance;
  }

  one(list) {
    return list[this.number(0, list.length - 1)];
  }

  /** One of `[weight, value]`. */
  weighted(list) {
    let left = this.#roll() * list.reduce((sum, [weight]) => sum + weight, 0);
    const chosen = list.find(([weight]) => {
      left -= weight;
      return left < 0;
    });
    return chosen?.[1] ?? list.at(-1)[1];
  }
}
