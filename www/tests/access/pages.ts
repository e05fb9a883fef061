/** The address of each page, the start of its title, and the part that arrives last. */
export const PAGES = [
  ["#learn", "Learn Raft", ".first-next"],
  ["#learn.lesson-1.1.5", "Lesson 1", "raft-guide-bar form"],
  ["#learn.lessons", "All lessons", "raft-lessons .big"],
  ["#learn.exam", "Exam", "raft-lessons .big"],
  ["#learn.rules", "Raft’s rules", "raft-lessons .big"],
  ["#laboratory", "Laboratory", "raft-transport button"],
  ["#teachers", "Grade homework", "raft-grading h3"],
  ["#teachers.ready", "Ready exercises", "raft-ready button"],
  ["#teachers.exercise", "Make an exercise", "raft-teachers a.button"],
  ["#teachers.exam", "Exam results", "raft-class p"],
  ["#story", "Write a story", "[data-do=live]"],
  ["#own", "Your own Raft", "raft-own .room a"],
  ["#own.stage.store", "Workbench", ".cm-content"],
  ["#own.report", "Report", "raft-report canvas"],
  ["#course", "CS3700's test files", "raft-course button"],
] as const;

/** Returns the pattern of a page's whole title. */
export function titlePattern(start: string): RegExp {
  return new RegExp(`^${start} · (.+ · )?Raftarium$`);
}
