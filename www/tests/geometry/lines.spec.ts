/** Where the lines of a picture break. */
import { expect, test } from "@playwright/test";
import { halves, wrapped } from "../../src/picture/canvas/lines.js";

const brush = { width: (text: string) => text.length };

test("English breaks only at spaces", () => {
  expect(wrapped(brush, "a pre-candidate asks R1/R2 now", 10)).toEqual([
    "a",
    "pre-candidate",
    "asks R1/R2",
    "now",
  ]);
  expect(halves("two leaders in term 2")).toEqual(["two leaders", "in term 2"]);
  expect(wrapped(brush, "", 10)).toEqual([""]);
});

test("a key stays with its value, if both fit on one line", () => {
  expect(wrapped(brush, "Put x = 1", 7)).toEqual(["Put", "x = 1"]);
  expect(wrapped(brush, "Put key = value", 9)).toEqual(["Put key =", "value"]);
});

test("Chinese breaks between words, and keeps its punctuation with them", () => {
  const text = "领导者（R1）说：“把条目 3、4 提交。”跟随者等了 1.5 ms……然后超时，发起选举！";
  for (let room = 1; room <= text.length; room += 1) {
    const lines = wrapped(brush, text, room);
    expect(lines.join("").replaceAll(" ", "")).toBe(text.replaceAll(" ", ""));
    expect(lines.filter((line) => /^[）：、。”…，！ ]|[（“ ]$|^$/.test(line))).toEqual([]);
    expect(lines.filter((line) => line.length > Math.max(room, 5))).toEqual([]);
    expect(lines.join("\n")).toMatch(/领导者.*R1.*跟随者.*1\.5.*选举/s);
  }
  expect(halves("已经提交，却又丢失")).toEqual(["已经提交，", "却又丢失"]);
});

test("a Chinese label keeps a number with its noun, and a verb whole", () => {
  expect(wrapped(brush, "任期 1 的条目 3", 1)).toEqual(["任期 1", "的", "条目 3"]);
  expect(wrapped(brush, "x=1 已保存", 5)).toEqual(["x=1", "已保存"]);
  expect(wrapped(brush, "把 y=2 存为条目 4", 7)).toEqual(["把 y=2", "存为条目 4"]);
});
