// Loads the pages' modules in Node.js.
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

// A node serves these folders under one path.
const served = mkdtempSync(join(tmpdir(), 'page-'));
process.on('exit', () => rmSync(served, { recursive: true }));
for (const folder of ['Dashboard/Page/Assets', 'Node/Page/Assets', 'Node/Page/Vendor']) {
  cpSync(new URL(`../../../src/ActorDist.${folder}`, import.meta.url), served, { recursive: true });
}
writeFileSync(join(served, 'package.json'), '{"type": "module"}');

export const load = name => import(pathToFileURL(join(served, name)).href);
