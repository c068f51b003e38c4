// The fields of the form for an application's traffic, and the query that they become.

/** @typedef {import('./run.js').App} App */
/**
 * @typedef {{ model: string, write: string, read: string, retry: boolean, routes: string[], expect: string, rate: string }} Fields
 * The model `none` sends the routes instead of the write and the read.
 */

/** The form for the project's actordist.json. @param {App} app @returns {Fields} */
export function defaultsOf({ check, routes }) {
  const hasCheck = Boolean(check?.write && check.read);
  const hasRoutes = !hasCheck && routes.length > 0;
  return {
    model: hasRoutes ? 'none' : check?.model?.trim().toLowerCase() ?? 'set',
    write: check?.write ?? '',
    read: check?.read ?? '',
    retry: check?.retry ?? false,
    routes: hasRoutes ? routes : [''],
    expect: '',
    rate: '10',
  };
}

/**
 * Calls that are unchanged stay out, because the lab then also takes their bodies and other options from the file.
 * @param {Fields} fields @param {Fields} defaults
 */
export function queryOf({ model, write, read, retry, routes, expect, rate }, defaults) {
  const query = new URLSearchParams({ rate });
  if (model === 'none') {
    const isChanged = routes.some((route, i) => route !== defaults.routes[i]);
    for (const route of isChanged ? routes : []) if (route.trim() !== '') query.append('route', route);
    if (expect.trim() !== '') query.set('expect', expect);
    return query;
  }
  query.set('model', model);
  if (write !== defaults.write) query.set('write', write);
  if (read !== defaults.read) query.set('read', read);
  if (retry) query.set('retry', 'true');
  return query;
}
