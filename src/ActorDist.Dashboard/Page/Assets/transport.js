import { h } from './render.js';

const icons = {
  Play: 'M4 2l10 6l-10 6z',
  Pause: 'M3 2h4v12h-4zM9 2h4v12h-4z',
  'Step back': 'M2 2h2v12h-2zM14 2l-9 6l9 6z',
  'Step forward': 'M12 2h2v12h-2zM2 2l9 6l-9 6z',
  'Jump to the end': 'M0 3l7 5l-7 5zM7 3l7 5l-7 5zM14 3h2v10h-2z',
};

/** A playback button. @param {keyof typeof icons} label @param {() => void} onclick */
export const transportButton = (label, onclick, disabled = false) =>
  h('button', { type: 'button', 'aria-label': label, title: label, disabled, onclick },
    h('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, h('path', { d: icons[label] })));
