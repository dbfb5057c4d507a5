import { type LeafSchemaVersion, leafSchemaVersions } from '../../../app/selectors/leaf-schemas.ts';
import { usePage } from './page.ts';

/** The leaves of altered tables at the present moment. */
export function useLeafSchemas(): readonly LeafSchemaVersion[] {
  const { player } = usePage();
  const view = player.view();
  return player.inspect((world) => leafSchemaVersions(view, world));
}
