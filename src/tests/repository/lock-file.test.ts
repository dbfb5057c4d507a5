import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

interface LockedPackage {
  readonly engines?: { readonly node?: string };
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const read = (path: string) => JSON.parse(readFileSync(path, 'utf8'));
const { packages } = read('package-lock.json') as { packages: Record<string, LockedPackage> };

it('lists the native binaries of every platform, so that `npm ci` works on all of them', () => {
  const optionalPackages = Object.entries(packages).flatMap(
    ([from, { optionalDependencies = {} }]) =>
      Object.keys(optionalDependencies).map((name) => ({ from, name })),
  );
  const missing = optionalPackages.filter(
    ({ from, name }) =>
      !(`${from}/node_modules/${name}` in packages) && !(`node_modules/${name}` in packages),
  );
  expect(optionalPackages.length).toBeGreaterThan(0);
  expect(missing).toEqual([]);
});
