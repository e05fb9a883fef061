// Finds rejected promises that nothing handles, which the interpreter's bindings do not report. This
// script runs inside the interpreter. It evaluates to a function that throws the first such error.
(() => {
  const NativePromise = Promise;
  const { then } = Promise.prototype;
  const handled = new WeakSet();
  const rejected = new Map();
  let isOwnHandler = false;

  // `await` does not call `then`, but the language requires both to read the promise's constructor.
  Object.defineProperty(Promise.prototype, "constructor", {
    get() {
      if (!isOwnHandler) handled.add(this);
      return NativePromise;
    },
  });

  function watch(promise) {
    // A subclass has its own constructor, so its handlers would go unnoticed.
    if (Object.getPrototypeOf(promise) !== NativePromise.prototype) return promise;
    isOwnHandler = true;
    try {
      then.call(promise, undefined, (error) => void rejected.set(promise, error));
    } finally {
      isOwnHandler = false;
    }
    return promise;
  }

  function watchResults(owner, name, promiseOf = (result) => result) {
    const original = owner[name];
    owner[name] = function (...values) {
      const result = original.apply(this === Promise ? NativePromise : this, values);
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
  globalThis.Promise = new Proxy(NativePromise, {
    construct: (...given) => watch(Reflect.construct(...given)),
  });

  // The promise of an async function comes from none of these, so `syntax.ts` inserts this call.
  const __callAsync = (values, call) => watch(call(...values));
  Object.defineProperty(globalThis, "__callAsync", { value: __callAsync });

  return () => {
    for (const [promise, error] of rejected) if (!handled.has(promise)) throw error;
    rejected.clear();
  };
})();
