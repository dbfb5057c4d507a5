import { useLayoutEffect, useState } from 'react';
import { createButton } from '../../graphics/host/dom.ts';
import { Bar, barButtonClass } from '../frame/bar.ts';
import { PlaybackBar } from '../frame/playback-bar.ts';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { Mounted } from '../screen/mounted.tsx';

/** The playback bar of “Try your own”. `isWaiting` is false if there is nothing to skip to. */
export function SandboxBar({ isWaiting }: { readonly isWaiting: boolean | undefined }) {
  const { player, questions, headerActions } = usePage();
  const isEmbedded = useIsEmbedded();
  const [{ bar, playback }] = useState(() => {
    const bar = new Bar(() => void questions.skipToNextEvent());
    const playback = new PlaybackBar(bar, player);
    if (!isEmbedded)
      bar.root.append(
        createButton(barButtonClass('exit'), headerActions.openQuestions, 'All questions'),
      );
    return { bar, playback };
  });
  useLayoutEffect(() => player.subscribe(() => playback.render()), [player, playback]);
  useLayoutEffect(() => {
    bar.renderMain({
      label: 'Skip to what happens next',
      isQuiet: !isWaiting,
      isDisabled: isWaiting === false,
    });
  }, [bar, isWaiting]);
  return (
    <>
      <Mounted element={bar.root} />
      <Mounted element={playback.strip} />
    </>
  );
}
