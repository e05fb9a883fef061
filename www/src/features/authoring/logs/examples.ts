/** The tables of the Raft paper, by the numbers of their figures. */
export const PAPER_FIGURES = {
  "6": `S1: 1(x←3) 1(y←1) 1(y←9) 2(x←2) 3(x←0) 3(y←7) 3(x←5) 3(x←4), leader
S2: 1(x←3) 1(y←1) 1(y←9) 2(x←2) 3(x←0)
S3: 1(x←3) 1(y←1) 1(y←9) 2(x←2) 3(x←0) 3(y←7) 3(x←5) 3(x←4)
S4: 1(x←3) 1(y←1)
S5: 1(x←3) 1(y←1) 1(y←9) 2(x←2) 3(x←0) 3(y←7) 3(x←5)`,
  "7": `term: 8
L: 1 1 1 4 4 5 5 6 6 6, leader
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3`,
  "8 (c)": `S1: 1 2 4, leader
S2: 1 2
S3: 1 2
S4: 1
S5: 1 3`,
  "8 (e)": `S1: 1 2 4, leader
S2: 1 2 4
S3: 1 2 4
S4: 1
S5: 1 3`,
};
