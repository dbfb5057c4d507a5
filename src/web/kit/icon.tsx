import { type DomIconName, ICON_PATHS } from '../../graphics/host/dom.ts';

/** One of the frame's icons. */
export const Icon = ({ name }: { readonly name: DomIconName }) => (
  <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={ICON_PATHS[name]} />
  </svg>
);
