// Usage: ACTORDIST_TOKEN=... node check.mjs URL FOLDER
// Validates a new node's OpenAPI documents, compares a real answer of every operation with them, and uses a client generated into FOLDER.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { setTimeout as delay } from 'node:timers/promises';
import { compileErrors, dereference, validate } from '@readme/openapi-parser';
import Ajv from 'ajv/dist/2020.js';
import { generate } from 'openapi-typescript-codegen';
import ts from 'typescript';

const [base, folder, token] = [new URL(process.argv[2]).origin, process.argv[3], process.env.ACTORDIST_TOKEN];
const ajv = new Ajv({ strict: false, validateFormats: false, allErrors: true });
const faults = new Set();
const document = await validDocument('/openapi.json');
const { paths } = await dereference(structuredClone(document));
const operations = Object.entries(paths).flatMap(([path, item]) => Object.entries(item).map(([method, operation]) =>
  ({ ...operation, path, method: method.toUpperCase(), pattern: new RegExp(`^${path.replace(/\{.*?\}/g, '[^/]+')}$`) })))
  .sort((a, b) => a.path.split('{').length - b.path.split('{').length);
for (const tag of new Set(operations.map(({ tags }) => tags[0]))) await validDocument(`/openapi/${tag}.json`);

await useGeneratedClient();
await useStores();
await useGroups();
for (const { method, path, security } of operations) {
  const nowhere = path.replace(/\{.*?\}/g, 'nothing');
  const { status } = await send(method, nowhere, undefined, { Authorization: '' });
  if ((status === 401) !== security.some(scheme => 'token' in scheme)) faults.add(`${method} ${path} answers ${status} without a token`);
  if (method === 'GET' || nowhere !== path) await send(method, nowhere);
}
await useCluster();
for (const { method, path, hasSucceeded } of operations) if (!hasSucceeded) faults.add(`${method} ${path} never succeeded. Add a call to check.mjs`);
console.log([...faults, `${operations.length} operations, ${faults.size} mismatches`].join('\n'));
process.exitCode = faults.size === 0 ? 0 : 1;

async function validDocument(path) {
  const found = await (await fetch(base + path)).json();
  const result = await validate(structuredClone(found));
  assert(result.valid, result.valid ? '' : `${path}: ${compileErrors(result)}`);
  return found;
}

/** Sends a request, and compares it and its answer with the document. */
async function send(method, path, body, headers = {}) {
  const operation = operations.find(each => each.method === method && each.pattern.test(path.split('?')[0]));
  const isJson = typeof body === 'object';
  const key = operation.responses[428] && { 'Idempotency-Key': 'none' };
  const reply = await fetch(base + path, {
    method,
    body: isJson ? JSON.stringify(body) : body,
    headers: {
      Authorization: `Bearer ${token}`, Accept: 'application/json', ...isJson && { 'Content-Type': 'application/json' }, ...key, ...headers,
    },
    signal: AbortSignal.timeout(60_000),
  });
  const [type, declared] = [reply.headers.get('Content-Type')?.split(';')[0], operation.responses[reply.status]];
  const fail = problem => faults.add(`${method} ${operation.path} ${reply.status}: ${problem}`);
  const compare = (schema, value) => ajv.validate(schema, value) || fail(ajv.errors.map(error => `${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`));
  const json = type === 'application/json' ? await reply.json() : type === 'text/event-stream' ? await firstEvent(reply) : await reply.body?.cancel();
  if (!declared) fail('the status is not declared');
  else if (type ? !declared.content?.[type] : declared.content) fail(`the body is ${type ?? 'empty'}`);
  else if (json) compare(declared.content[type].schema, json);
  if (reply.ok && isJson) compare(operation.requestBody.content['application/json'].schema, body);
  operation.hasSucceeded ||= reply.ok;
  return { status: reply.status, headers: reply.headers, json };
}

async function firstEvent(reply, options) {
  let text = '';
  for await (const chunk of reply.body.values(options)) {
    const data = /^data: (.*)\n/m.exec(text += Buffer.from(chunk));
    if (data) return JSON.parse(data[1]);
  }
}

async function expect(status, ...request) {
  const reply = await send(...request);
  if (reply.status !== status) faults.add(`${request[0]} ${request[1]}: expected ${status}, got ${reply.status} ${JSON.stringify(reply.json)}`);
  return reply.json;
}

async function until(path, holds) {
  for (let look = 0; look < 300; look++, await delay(200)) {
    const { json } = await send('GET', path);
    if (holds(json)) return json;
  }
  assert.fail(`${path} never satisfied ${holds}`);
}

async function useGeneratedClient() {
  await generate({ input: structuredClone(document), output: folder });
  const program = ts.createProgram([`${folder}/index.ts`], { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022, types: [], skipLibCheck: true });
  assert.deepEqual(ts.getPreEmitDiagnostics(program).map(({ messageText }) => messageText), []);
  program.emit();
  const { OpenAPI, RequestsService } = createRequire(import.meta.url)(`${folder}/index.js`);
  const submit = () => RequestsService.putV1RequestsRequestId('generated', { groupId: 'shop', change: 2 });
  OpenAPI.BASE = base;
  await assert.rejects(async () => await submit(), { status: 401 });
  OpenAPI.TOKEN = token;
  assert.equal((await submit()).outcome, 'executed');
  assert.equal((await expect(200, 'GET', '/v1.0/default/groups/shop')).group.state.desiredCapacity, 2);
}

async function useStores() {
  await expect(200, 'PUT', '/v1/requests/a', { groupId: 'shop', change: 1 });
  await expect(409, 'PUT', '/v1/requests/a', { groupId: 'shop', change: 5 });
  await expect(200, 'GET', '/v1/requests/a');

  const register = '/v1/registers/a';
  await expect(204, 'PUT', register, '1', { 'Idempotency-Key': 'first' });
  await expect(422, 'PUT', register, '2', { 'Idempotency-Key': 'first' });
  await expect(412, 'PUT', register, '2', { 'If-None-Match': '*' });
  await expect(304, 'GET', `${register}/watch?after=1&waitMs=20`);
  await expect(200, 'GET', register, undefined, { Accept: '*/*' });
  for (const rest of ['', '?read=stale', '/watch', '/replicas']) await expect(200, 'GET', register + rest);
  await expect(200, 'POST', `${register}/increment`, { delta: 2 });
  await expect(200, 'POST', `${register}/append`, 'x');
  await expect(409, 'POST', `${register}/increment`);
  await expect(200, 'POST', `${register}/cas`, { expected: '3x', value: 'y' });
  await expect(204, 'DELETE', register);
  await expect(200, 'POST', '/v1/transactions', { name: 't', compare: [{ key: 'b', exists: true }], failure: [{ put: 'b', value: '1' }, { get: 'c' }] });
  await expect(200, 'GET', '/v1/transactions/t');
  await expect(200, 'POST', '/v1/traces', { command: ['register', 'put', '-k', 'traced', '-v', '1'] });

  const object = '/v1/quorum/cart/a';
  await expect(200, 'PUT', `${object}?return-body=on`, 'milk');
  await expect(200, 'GET', object);
  await expect(204, 'PUT', object, 'eggs');
  await expect(200, 'GET', '/v1/quorum-replicas/cart/a');
  await expect(204, 'DELETE', object, undefined, { 'Quorum-Context': (await expect(300, 'GET', object)).context });
  await expect(200, 'POST', '/v1/quorum/repair');

  const counter = '/v1/crdts/pncounter/a';
  await expect(204, 'PUT', counter);
  await expect(204, 'POST', counter, { act: 'inc', by: 2 });
  for (const rest of ['?raw=true', '/changes']) await expect(200, 'GET', counter + rest);
  await expect(204, 'DELETE', counter);
  await send('GET', counter);
  await expect(200, 'GET', '/v1/documents/notes/changes?session=other&as=you');
  const editor = await fetch(`${base}/v1/documents/notes/changes?session=s&as=me`, { headers: { Authorization: `Bearer ${token}` } });
  const { revision } = await firstEvent(editor, { preventCancel: true });
  await expect(200, 'POST', '/v1/documents/notes/edits', { revision, index: 0, delete: 0, insert: 'a', session: 's' });
  await expect(204, 'POST', '/v1/documents/notes/cursors', { session: 's', name: 'me', index: 0 });
  await editor.body.cancel();

  const open = async () => (await expect(201, 'POST', '/v1/recipes/sessions', { leaseMs: 60_000 })).session;
  const [holder, waiter] = [await open(), await open()];
  await expect(200, 'POST', '/v1/recipes/lock/a/acquire', { session: holder });
  await expect(202, 'POST', '/v1/recipes/lock/a/acquire', { session: waiter });
  await expect(304, 'GET', `/v1/recipes/lock/a?waitMs=20&after=${(await expect(200, 'GET', '/v1/recipes/lock/a')).version}`);
  await expect(200, 'GET', '/v1/recipes/lock');
  await expect(200, 'POST', '/v1/recipes/sessions/renew', { sessions: [holder] });
  await expect(200, 'DELETE', `/v1/recipes/sessions/${holder}`);
  await send('DELETE', `/v1/recipes/sessions/${holder}`);

  await expect(202, 'PUT', '/v1/backups/a', undefined, { 'Idempotency-Key': 'monday' });
  await expect(200, 'POST', '/v1/backups/a/download');
  await until('/v1/backups/a', backup => backup.state === 'written');
  await expect(200, 'PUT', '/v1/backups/a', undefined, { 'Idempotency-Key': 'monday' });
  await expect(409, 'PUT', '/v1/backups/a');
  await expect(200, 'GET', '/v1/backups');
  await expect(204, 'DELETE', '/v1/backups/a');
}

async function useGroups() {
  const groupConfiguration = { name: 'web', cooldown: 0, minEntities: 1, maxEntities: 9, metadata: {} };
  const launchConfiguration = { type: 'launch_server', args: { server: { flavorRef: '1', imageRef: 'i' } } };
  const [group, up] = ['/v1.0/acme/groups/web', { name: 'up', cooldown: 0, type: 'webhook', change: 1 }];
  await expect(201, 'POST', '/v1.0/acme/groups', { groupConfiguration, launchConfiguration });
  await expect(201, 'POST', `${group}/policies`, [up]);
  const { webhooks: [webhook] } = await expect(201, 'POST', `${group}/policies/up/webhooks`, [{ name: 'w' }]);
  const { group: { active: [server] } } = await until(`${group}/state`, state => state.group.active.length > 0);
  const names = { tenant: 'acme', groupId: 'web', policyId: 'up', webhookId: webhook.id, serverId: server.id };
  for (const { path } of operations.filter(each => each.method === 'GET' && each.path.startsWith('/v1.0/'))) {
    await expect(200, 'GET', path.replace(/\{(.*?)\}/g, (_, name) => names[name]));
  }
  await expect(200, 'GET', `${group}?webhooks=true`);
  await expect(204, 'PUT', `${group}/config`, groupConfiguration);
  await expect(204, 'PUT', `${group}/launch`, launchConfiguration);
  await expect(204, 'PUT', `${group}/policies/up`, up);
  await expect(204, 'PUT', `${group}/policies/up/webhooks/w`, { name: 'w', metadata: {} });
  for (const action of ['pause', 'resume', 'converge']) await expect(204, 'POST', `${group}/${action}`);
  await expect(202, 'POST', `${group}/scale`, { change: 1 });
  await expect(202, 'POST', `${group}/policies/up/execute`);
  await expect(202, 'POST', new URL(webhook.links.find(link => link.rel === 'capability').href, base).pathname.replace(/\/$/, ''));
  for (const method of ['PUT', 'DELETE']) await expect(204, method, `${group}/servers/${server.id}/protection`);
  await expect(202, 'DELETE', `${group}/servers/${server.id}`);
  await expect(403, 'DELETE', group);
  for (const rest of ['/policies/up/webhooks/w', '/policies/up', '?force=true']) await expect(204, 'DELETE', group + rest);
}

/** Ends with the loss of the majority. */
async function useCluster() {
  for (const path of ['/cluster/members/n2', '/cluster/shards/request']) await expect(200, 'GET', path);
  for (const query of ['register&key=a', 'quorum&key=a/b', 'aw-set&key=a']) await expect(200, 'GET', `/cluster/local-copy?type=${query}`);
  await until('/cluster/overview', overview => overview.nodes.length === 2);
  await expect(200, 'PUT', '/v1/log/level', { level: 'info' });
  await expect(204, 'PUT', '/v1/upgrade/finalized');
  for (const change of ['remove', 'add']) await expect(200, 'POST', '/v1/replicas', { [change]: ['n2'], force: change === 'remove' });
  await until('/caught-up', probe => probe.ready);
  // Two replicas have no majority without this node, so it may stop only outside the replica set.
  await expect(503, 'GET', '/may-stop');
  await expect(200, 'POST', '/v1/replicas', { remove: ['n1'], force: true });
  await expect(200, 'GET', '/may-stop');
  await expect(200, 'POST', '/v1/replicas', { add: ['n1'] });
  await expect(200, 'POST', '/v1/faults', { shape: 'slow', from: 'n1', to: 'n2', delay: '1ms' });
  await expect(200, 'POST', '/v1/faults/node', { rules: [] });
  for (const [path, target] of [['/v1/faults', { node: 'n2' }], ['/v1/faults/node', {}]]) {
    for (const method of ['GET', 'DELETE']) await expect(200, method, path);
    await expect(200, 'PUT', `${path}/clock`, { ...target, skew: '0s' });
    await expect(200, 'POST', `${path}/process`, { ...target, fault: 'pause', for: '1ms' });
  }
  await expect(409, 'PUT', '/cluster/members/n2?operation=down');
  await expect(200, 'POST', '/v1/faults', { shape: 'isolate', nodes: ['n2'] });
  await until('/v1/health', health => health.status === 'critical');
  await Promise.all(['/ready', '/v1/registers/b', '/v1/quorum/cart/a', '/v1.0/acme/groups'].map(path => expect(503, 'GET', path)));
  await expect(202, 'DELETE', '/cluster/members/n2');
  await expect(202, 'PUT', '/cluster/members/n2?operation=down&force=true');
}
