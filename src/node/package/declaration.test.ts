import { expect, it } from 'vitest';
import { PROTOCOL_MUTATIONS } from '../../sim/aurora/settings/mutation-list.ts';
import { INTEGER_MAX_VALUES } from '../../sim/database/statements/column-type.ts';
import { generateDeclarationFile } from './declaration.testkit.ts';

const oneOf = (names: readonly string[]): string => names.map((name) => `'${name}'`).join(' | ');

it('the public types match the checked-in declaration file', async () => {
  const declaration = generateDeclarationFile('src/node/package/redoscope.ts', {
    MutationName: oneOf(PROTOCOL_MUTATIONS.map(({ id }) => id)),
    IntegerKind: oneOf(Object.keys(INTEGER_MAX_VALUES)),
  });
  await expect(declaration).toMatchFileSnapshot('redoscope.d.ts');
});
