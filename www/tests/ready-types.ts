// This file only has to compile: `ready` takes the same arguments in every entry of the npm package.

import type * as inlineCore from "../src/app/embed/core.inline.js";
import type * as core from "../src/app/embed/core.js";
import type * as store from "../src/app/embed/node.js";

type LikeStore<Ready extends typeof store.ready> = Ready;

export type Loaders = [LikeStore<typeof core.ready>, LikeStore<typeof inlineCore.ready>];
