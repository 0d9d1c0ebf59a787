/** A click handler that ignores the second click of a double click. That click may hit a button which the first one has put there. */
export const onSingleClick =
  (act: () => unknown) =>
  ({ detail: clicks }: MouseEvent): void => {
    if (clicks <= 1) act();
  };
