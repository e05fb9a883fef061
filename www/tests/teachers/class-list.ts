/** A list of progress links, with the quirks of learning platforms. */
const link = (answers: string) => `https://example.org/r/?a=1#learn.progress_6.2_${answers}`;
export const LIST = [
  "Name;Answer",
  `"Lovelace, Ada";"Here it is:\n${link("01_11")}"`,
  `${link("10_")}\t=Ben`,
  `<p><a href="${link("0_1")}">${link("0_1")}</a>&nbsp;</p>`,
  "Cem;",
  "",
].join("\r\n");
