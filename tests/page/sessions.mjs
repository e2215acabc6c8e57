// Sessions as another version of the page, or an attacker, would write them.
import { crc32 } from "node:zlib";

/** A session with a changed body and a matching checksum. */
export function reSigned(session, change) {
  const [first, , ...body] = session.split("\n");
  const changed = change(body.join("\n"));
  return `${first}\nsum ${crc32(changed).toString(16).padStart(8, "0")}\n${changed}`;
}
