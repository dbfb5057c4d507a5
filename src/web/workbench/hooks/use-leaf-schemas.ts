import { type LeafSchema, leafSchemas } from '../../../app/reading/leaf-schemas.ts';
import { usePage } from './page.ts';

/** The leaves of altered tables at the present moment. */
export function useLeafSchemas(): readonly LeafSchema[] {
  const { player } = usePage();
  const view = player.view();
  return player.see((world) => leafSchemas(view, world));
}
