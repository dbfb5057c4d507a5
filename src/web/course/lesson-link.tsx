import type { ComponentProps, MouseEvent } from 'react';
import type { CourseLink } from '../../app/course/course-rows.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';

interface LessonLinkProps extends ComponentProps<'a'> {
  readonly lesson: Omit<CourseLink, 'isFinished'>;
}

/** A plain click resumes the lesson where the reader left it, which its URL would not. */
export function LessonLink({ lesson, children = lesson.title, ...rest }: LessonLinkProps) {
  const open = (event: MouseEvent): void => {
    if (hasBrowserModifier(event) || event.shiftKey) return;
    event.preventDefault();
    lesson.open();
  };
  return (
    <a href={lesson.fragment} onClick={open} {...rest}>
      {children}
    </a>
  );
}
