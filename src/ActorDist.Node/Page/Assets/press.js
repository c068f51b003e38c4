// Keeps a button that writes from writing twice.

/**
 * Whether a click is the second half of a double click. The first reply can arrive between the two, so a busy flag alone misses it.
 * @param {MouseEvent} event
 */
export const isRepeatedClick = event => event.detail > 1;

/**
 * Makes a click handler that ignores double clicks, and presses while its action runs. Enter in a form's field also clicks its button.
 * @param {() => Promise<unknown>} action
 * @returns {(event: MouseEvent) => Promise<void>}
 */
export function oncePerPress(action) {
  return async event => {
    event.preventDefault();
    const button = /** @type {HTMLButtonElement} */ (event.currentTarget);
    if (isRepeatedClick(event) || button.ariaDisabled === 'true') return;
    if (button.type === 'submit' && button.form?.reportValidity() === false) return;
    // Not `disabled`, which would drop the keyboard focus.
    button.ariaDisabled = 'true';
    try {
      await action();
    } finally {
      button.ariaDisabled = null;
    }
  };
}
