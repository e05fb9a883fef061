/** Returns the text of a file in UTF-8, or in UTF-16 with or without a byte order mark. */
export async function fileText(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const mark = `${bytes[0]} ${bytes[1]}`;
  // Without a byte order mark, detect UTF-16 by the zero bytes in its first two ASCII characters.
  const zeros = Array.from(bytes.subarray(0, 4), (byte) => (byte === 0 ? "0" : "x")).join("");
  const unmarked = { x0x0: "utf-16le", "0x0x": "utf-16be" }[zeros];
  const encoding = { "255 254": "utf-16le", "254 255": "utf-16be" }[mark] ?? unmarked ?? "utf-8";
  return new TextDecoder(encoding).decode(bytes);
}
