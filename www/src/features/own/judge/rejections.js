// Finds rejected promises that nothing handles, which the interpreter's bindings do not report. This
// script runs inside the interpreter. It evaluates to a function that takes `runtime.js`'s object.
({ noteRejection }) => {
  const { then } = Promise.prototype;
  const handled = new WeakSet();
  let isOwnHandler = false;

  // `await` does not call `then`, but the language requires both to read the promise's constructor.
  Object.defineProperty(Promise.prototype, "constructor", {
    get() {
      if (!isOwnHandler) handled.add(this);
      return Promise;
    },
  });

  function watch(promise) {
    // A subclass has its own constructor, so its handlers would go unnoticed.
    if (Object.getPrototypeOf(promise) !== Promise.prototype) return promise;
    isOwnHandler = true;
    try {
      then.call(promise, undefined, (error) => noteRejection(error, () => handled.has(promise)));
    } finally {
      isOwnHandler = false;
    }
    return promise;
  }

  function watchResults(owner, name, promiseOf = (result) => result) {
    const original = owner[name];
    owner[name] = function (...values) {
      const result = original.apply(this, values);
      watch(promiseOf(result));
      return result;
    };
  }

  watchResults(Promise.prototype, "then");
  watchResults(Object.getPrototypeOf(async function* () {}).prototype, "next");
  watchResults(Promise, "withResolvers", ({ promise }) => promise);
  for (const name of ["resolve", "reject", "try", "all", "allSettled", "any", "race"]) {
    watchResults(Promise, name);
  }
  const WatchedPromise = new Proxy(Promise, {
    construct: (...given) => watch(Reflect.construct(...given)),
  });

  // `syntax.ts` inserts these calls for `new Promise` and for async functions. Replacing the global
  // `Promise` would make it differ from each promise's constructor.
  const __watched = (kind) => (kind === Promise ? WatchedPromise : kind);
  Object.defineProperty(globalThis, "__watched", { value: __watched });
  const __callAsync = (values, call) => watch(call(...values));
  Object.defineProperty(globalThis, "__callAsync", { value: __callAsync });
};
