import { find } from './render.js';

// The Projector and Theme buttons.

/** @typedef {Pick<Storage, 'getItem' | 'setItem'>} Memory */

/** @param {Memory} [memory] keeps the choice across a reload */
export function startProjector(memory) {
  const button = find('#projector');
  const show = (/** @type {boolean} */ isOn) => {
    document.body.classList.toggle('projector', isOn);
    button.setAttribute('aria-pressed', String(isOn));
  };
  const choose = (/** @type {boolean} */ isOn) => {
    show(isOn);
    memory?.setItem('actordist-projector', String(isOn));
  };
  const isOn = () => document.body.classList.contains('projector');
  show(memory?.getItem('actordist-projector') === 'true');
  button.onclick = () => choose(!isOn());
  document.addEventListener('keydown', event => event.key === 'Escape' && isOn() && choose(false));
}

/** @param {Memory} memory keeps the choice across a reload */
export function startTheme(memory) {
  const { dataset } = document.documentElement;
  const chosen = memory.getItem('actordist-theme');
  if (chosen) dataset.theme = chosen;
  find('#theme').onclick = () => {
    const isDark = dataset.theme ? dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
    dataset.theme = isDark ? 'light' : 'dark';
    memory.setItem('actordist-theme', dataset.theme);
  };
}
