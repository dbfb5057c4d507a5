import { useLayoutEffect, useRef } from 'react';
import { createProblemRenderer } from '../../graphics/scene/log/problem-renderer.ts';
import { Picture } from '../frame/screen.tsx';
import { usePage } from '../kit/hooks/page.ts';
import { usePictureHost } from '../screen/use-picture-host.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import styles from './practice.module.css';
import { type AttemptProps, practiceContent } from './practice-content.ts';

const DESCRIPTION = 'The problem’s picture. The list that follows has the same data.';

/** The picture, and its data as a list that a screen reader can go through one fact at a time. */
export function ProblemPicture({ attempt }: AttemptProps) {
  const { practice, player } = usePage();
  const container = useRef<HTMLDivElement>(null);
  const picture = usePictureHost(container);
  useLayoutEffect(() => {
    if (!picture) return;
    const render = createProblemRenderer(picture.viewport);
    const paint = (): void =>
      picture.host.show(({ theme }) => {
        const { model, time } = practice.frameOf(attempt);
        const { scene } = render(model, { ...time, theme });
        return { scene, hitTargets: [], description: DESCRIPTION };
      });
    paint();
    return attempt.step > 0 ? player.subscribe(paint) : undefined;
  }, [picture, attempt, practice, player]);
  useScreenExport(() => ({ says: practiceContent(attempt).headline, picture: picture?.host }));
  return (
    <>
      <Picture className={styles['picture']}>
        <div ref={container} />
      </Picture>
      <ul className="visually-hidden" aria-label="The problem’s data">
        {attempt.problem.facts.map((fact) => (
          <li key={fact}>{fact}</li>
        ))}
      </ul>
    </>
  );
}
