/** Returns the numbers from 0 to `count - 1` in a random order. All orders are equally likely. */
export function shuffled(count: number, random: () => number = Math.random): number[] {
  const order: number[] = [];
  for (let number = 0; number < count; number += 1) {
    order.splice(Math.floor(random() * (number + 1)), 0, number);
  }
  return order;
}
