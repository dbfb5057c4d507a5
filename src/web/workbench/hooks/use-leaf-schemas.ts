import { type LeafSchemaVersion, leafSchemaVersions } from '../../../app/selectors/leaf-schemas.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** Returns the schema version of each leaf page of the altered tables, at the playhead. */
export function useLeafSchemas(): readonly LeafSchemaVersion[] {
  const { player } = usePage();
  const view = player.view();
  return player.inspect((world) => leafSchemaVersions(view, world));
}
