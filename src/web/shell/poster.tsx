import { renderRoot } from '../frame/root.tsx';

/** The page's own placeholder. A saved page has none. */
const poster = document.querySelector('.poster') ?? '';

/** Shows whenever a screen's code is still loading. */
export const Poster = () => <div ref={(element) => element?.append(poster)} />;

/** Lets React take over the page, so that it can show the progress of opening a large run. */
export const showPoster = (): void => renderRoot(<Poster />);
