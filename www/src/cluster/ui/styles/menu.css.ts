/** The style of the menus that `menu.ts` makes. */
import { css } from "lit";

export const menuStyle = css`
  .opener {
    gap: 0.125rem;
    padding-inline-end: 0.375rem;
    font-weight: 600;
    white-space: nowrap;
  }
  .opener.quiet {
    min-width: var(--_button);
    min-height: var(--_button);
    padding-inline: 0.625rem;
  }
  button.opener:has(+ :popover-open) {
    border-color: var(--_accent);
    background: var(--_tint);
  }
  .menu {
    --_width: min(19rem, 100vw - 24px);
    --_target: var(--_usual-target);
    position: absolute;
    inset: var(--_top) auto auto max(8px, min(var(--_left), var(--_right) - var(--_width)));
    width: var(--_width);
    max-height: var(--_room);
    margin: 0;
    padding: 0.375rem;
    overflow: auto;
    border: 1px solid var(--_line);
    border-radius: 10px;
    /* A shadow shows that the list goes on. The first layer scrolls, and hides it at the list's end. */
    background:
      linear-gradient(var(--_surface), var(--_surface)) bottom / 100% 1.25rem no-repeat local,
      linear-gradient(transparent, var(--_edge)) bottom / 100% 0.875rem no-repeat var(--_surface);
    color: var(--_ink);
    box-shadow: 0 8px 28px rgb(0 0 0 / 22%);
    scrollbar-width: thin;
  }
  .menu[data-upwards] {
    translate: 0 -100%;
  }
  .menu[data-covered] {
    visibility: hidden;
  }
  hr {
    margin: 0.375rem 0.5rem;
    border: 0;
    border-block-start: 1px solid var(--_line);
  }
  button.entry,
  ::part(opener) {
    display: flex;
    justify-content: space-between;
    width: 100%;
    padding: 0.25rem 0.5rem;
    border-color: transparent;
    outline-offset: -2px;
    background: none;
    text-align: start;
  }
  button.entry:hover:not(:disabled),
  button.entry[aria-pressed="true"],
  ::part(opener):hover {
    border-color: transparent;
    background: var(--_tint);
  }
  .entry[aria-pressed="true"] {
    font-weight: 650;
  }
  /* An open submenu hides everything around it. A part with its own submenus has "data-nested" while one is open. */
  .submenu > [aria-expanded="false"] + *,
  :is(.menu, .submenu > div):has(> .submenu > [aria-expanded="true"]) > :not(:has(> [aria-expanded="true"])),
  .submenu > .entry:has(+ * [aria-expanded="true"], + * [data-nested]) {
    display: none;
  }
  .entry svg {
    color: var(--_muted);
    rotate: -90deg;
  }
  button.entry[aria-expanded="true"] {
    flex-direction: row-reverse;
    justify-content: flex-end;
    margin-block-end: 0.25rem;
    padding-inline-start: 0.125rem;
    border-block-end-color: var(--_line);
    border-radius: 6px 6px 0 0;
    font-weight: 650;
  }
  .entry[aria-expanded="true"] svg {
    rotate: 90deg;
  }
  .entry[aria-disabled] {
    color: var(--_muted);
    cursor: default;
  }
  .entry small,
  .entry kbd {
    display: block;
    color: var(--_muted);
    font: 0.75rem/1.3 var(--_font);
  }
  .entry kbd {
    flex: none;
    min-width: 1.25rem;
    border: 1px solid var(--_line);
    border-radius: 4px;
    text-align: center;
  }
  @media (hover: none) {
    .entry kbd {
      display: none;
    }
  }
`;
