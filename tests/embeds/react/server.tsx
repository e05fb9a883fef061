import { renderToString } from "react-dom/server";
import { Hydrated } from "./hydrated.js";

export const html = renderToString(<Hydrated />);
