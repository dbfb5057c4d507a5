import { expect, it } from 'vitest';
import { generatePackageDeclaration } from './declaration.ts';

// e2e/package/package.slow.spec.ts compiles the manual's examples against the packed file.
it('declares the public types without importing any file', () => {
  const declaration = generatePackageDeclaration();
  expect(declaration).toContain('export declare function open(');
  expect(declaration).toContain('export type Act =');
  expect(declaration).not.toMatch(/^import |\bimport\(/m);
});
