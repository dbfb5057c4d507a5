import { expect, it } from 'vitest';
import { reachOf } from './reach.ts';

it.each([
  ['computer', ['127.0.0.1:4173', 'localhost', 'app.localhost', '[::1]:80', '0.0.0.0']],
  [
    'network',
    ['192.168.1.4:4173', '10.0.0.2', '172.20.1.1', 'laptop', 'laptop.local', '[fd12::1]'],
  ],
  ['public', ['example.org', '172.32.0.1', '10.example.org', 'localhost.example.org']],
])('rates hosts as “%s”', (reach, hosts) => {
  for (const host of hosts) expect(reachOf(`http://${host}/#q=1`), host).toBe(reach);
});

it('rates a file, a fragment and a malformed URL as this computer’s', () => {
  for (const url of ['file:///run.html', '#q=1', '', 'http://['])
    expect(reachOf(url)).toBe('computer');
});
