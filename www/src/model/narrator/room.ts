/** The room that an element has for the line. */
export interface NarratorRoom {
  /** A line that is not reserved moves the host's page, so it appears only for the reader's own actions. */
  readonly line: "reserved" | "on_demand" | "none";
  /** True if the line has room for a text. By default, it has room for any. */
  fits?(text: string): boolean;
  /** True if no other part shows the scenario's title. */
  readonly needsTitle?: boolean;
  /** True if the headline takes the place of the line whenever there is nothing to narrate. */
  readonly yieldsToHeadline?: boolean;
  /** True for a figure, which ends after its last caption and action. */
  readonly ends?: boolean;
}
