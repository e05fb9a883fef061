/** Turns bytes into text, for the page and for the npm command. */

/**
 * Returns the text of a file, or `undefined` if it has invalid bytes, or a zero byte as UTF-16 without a mark has.
 * A byte order mark chooses the encoding, and all else is UTF-8.
 */
export function decode(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder(labelOf(bytes), { fatal: true }).decode(bytes);
    return text.includes("\0") ? undefined : text;
  } catch {
    return undefined;
  }
}

/** Returns the text of a file, with U+FFFD for invalid bytes. */
export function decodeLossy(bytes: Uint8Array): string {
  return new TextDecoder(labelOf(bytes)).decode(bytes);
}

function labelOf([first, second]: Uint8Array): string {
  const labels: Record<string, string> = { "255 254": "utf-16le", "254 255": "utf-16be" };
  return labels[`${first} ${second}`] ?? "utf-8";
}
