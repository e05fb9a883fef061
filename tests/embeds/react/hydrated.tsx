import { Figure } from "./figure.js";

const THREE = { title: "From an object", replicas: 3 };

/** The part of the page that is first rendered on a server. */
export function Hydrated() {
  return (
    <>
      <section id="object">
        <Figure scenario={THREE} />
      </section>
      <section id="mistake">
        <Figure scenario="failovr" />
      </section>
    </>
  );
}
