import { find } from './render.js';

// One view is visible at a time. The URL fragment names it, as in `#data` or `#tour/cap`.

let current = '';

/** Shows the view of the URL, now and whenever it changes. The ID of any element selects the view that contains it. */
export function startViews() {
  const show = () => {
    const name = location.hash.slice(1).split('/')[0];
    const views = [...document.querySelectorAll('[data-view]')];
    const shown = views.find(view => view.getAttribute('data-view') === name)
      ?? views.find(view => name && view.contains(document.getElementById(name))) ?? views[0];
    current = document.body.dataset.shows = shown.getAttribute('data-view') ?? '';
    for (const view of views) view.toggleAttribute('hidden', view !== shown);
    for (const link of document.querySelectorAll('nav a')) link.ariaCurrent = link.getAttribute('href') === `#${current}` ? 'page' : null;
    document.title = `${find('nav [aria-current]').textContent} – ActorDist`;
    // The browser scrolls to an element whose ID equals the name of the view.
    if (name === current) scrollTo(0, 0);
  };
  addEventListener('hashchange', show);
  find('.skip').onclick = event => {
    event.preventDefault();
    find('main').focus();
  };
  show();
}

/**
 * Refreshes something at once when one of its views opens, and then repeatedly, so that hidden views cost the cluster nothing.
 * @param {string[]} views
 * @param {number} interval milliseconds
 * @param {() => Promise<unknown>} refresh must not reject
 */
export async function whileShown(views, interval, refresh) {
  let wake = () => {};
  addEventListener('hashchange', () => wake());
  for (;;) {
    if (!document.hidden && views.includes(current)) await refresh();
    await new Promise(done => setTimeout(wake = () => done(null), interval));
  }
}
