import { StrictMode, useState } from "react";
import { createRoot, hydrateRoot } from "react-dom/client";
import { Figure } from "./figure.js";
import { Hydrated } from "./hydrated.js";

function Page() {
  const [hasFile, setHasFile] = useState(false);
  const file = `data:,${encodeURIComponent('{"title": "From a file"}')}`;
  return (
    <>
      <Figure scenario={hasFile ? "failovr" : "first-election"} />
      <button onClick={() => setHasFile(true)}>Change the sources</button>
      <raft-cluster
        id="wrapped"
        src={hasFile ? file : undefined}
        scenario={hasFile ? undefined : "failover"}
        link={undefined}
        paused
      />
    </>
  );
}

createRoot(document.querySelector("main")!).render(
  <StrictMode>
    <Page />
  </StrictMode>,
);
hydrateRoot(document.querySelector("aside")!, <Hydrated />);
