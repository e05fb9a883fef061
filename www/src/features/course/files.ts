/** Reads the networks course's test files for the table. */
import words from "../../../../src/text/en/course.json" with { type: "json" };
import { fileText, NotTextError } from "../../model/input/file-text.js";
import type { CourseInput } from "./protocol.js";

/**
 * The maximum number of bytes read from a file. It is just over the core's size limit, even for a
 * file in UTF-16. The core rejects longer files and says so in their row, so the rest need not be
 * read.
 */
const FILE_BYTES_MAX = 2 * (256 * 1024 + 1);

/** Reads files. An unreadable file yields an error message in place of its text. */
export function readFiles(files: Iterable<File>): Promise<CourseInput[]> {
  return Promise.all([...files].map(readFile));
}

async function readFile(file: File): Promise<CourseInput> {
  const name = file.name.replace(/\.json$/i, "");
  try {
    return { name, text: await fileText(file, FILE_BYTES_MAX) };
  } catch (error) {
    const problem = error instanceof NotTextError ? error.message : words.the_file_cant_be_read;
    return { name, problem };
  }
}
