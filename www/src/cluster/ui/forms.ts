/**
 * Makes forms work in a frame with `sandbox="allow-scripts"`. A browser sends no `submit` event there, although our
 * forms never leave the page.
 */

/**
 * Makes script code, instead of the browser, send the `submit` event for every form below `root`,
 * including forms in shadow roots. It does so when a submit button is clicked. Each form needs such
 * a button, because the browser turns Enter in a field into a click on it.
 */
export function submitByScript(root: EventTarget): void {
  root.addEventListener("click", (event) => {
    const submitter = event.composedPath().find(isSubmitButton);
    const form = submitter?.form;
    if (!form || event.defaultPrevented) {
      return;
    }
    event.preventDefault();
    if (form.noValidate || form.reportValidity()) {
      form.dispatchEvent(new SubmitEvent("submit", { submitter, bubbles: true, cancelable: true }));
    }
  });
}

function isSubmitButton(target: EventTarget): target is HTMLButtonElement | HTMLInputElement {
  // The element may have been moved into another window, where `instanceof` fails.
  const { localName, type } = target as Partial<HTMLButtonElement>;
  return (localName === "button" || localName === "input") && type === "submit";
}
