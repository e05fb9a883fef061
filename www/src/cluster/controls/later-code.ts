/** Downloads code that a cluster needs after it has started. */
import type { Lazy } from "../../base/loading/lazy.js";
import type { Controller } from "../../model/controller.js";
import { notLoadedText } from "../ui/retry.js";

/** Resolves once the code has arrived. After a failure, the cluster shows the reason and a button until a retry succeeds. */
export async function loadFor<T>(
  controller: Controller,
  code: Lazy<T>,
  failed?: () => void,
): Promise<T> {
  let message: (() => string) | undefined;
  const value = await code.loadOrReport((error) => {
    controller.platform.resumeLanguage?.();
    message = () => notLoadedText(error);
    failed?.();
    controller.failDownload(message);
  });
  if (message) {
    controller.platform.resumeLanguage?.();
    if (controller.state.failure === message()) {
      controller.closeFailure();
    }
  }
  return value;
}
