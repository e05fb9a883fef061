/** A click handler that changes what the stage shows. On a phone the stage is far above the tabs. */
export function toStage(change: () => void): () => void {
  return () => {
    change();
    scrollTo(0, 0);
  };
}
