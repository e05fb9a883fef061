/** The ID of the client that represents the user of the page. */
export const PERSON = 1;
