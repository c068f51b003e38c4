// Describes elements as data and updates the DOM in place, so that focus and transitions survive a redraw. Text is never parsed as HTML.

/** @typedef {{ tag: string, attributes: Record<string, unknown>, children: Child[] }} Tag */
/** @typedef {Tag | string | false | null | undefined} Child */

/**
 * @param {string} tag
 * @param {Record<string, unknown>} attributes `on...` are handlers. False and undefined omit the attribute.
 * @param {(Child | Child[])[]} children
 * @returns {Tag}
 */
export const h = (tag, attributes = {}, ...children) => ({ tag, attributes, children: children.flat() });

/** @type {WeakMap<Element, Record<string, unknown>>} */
const renderedAttributes = new WeakMap();

/**
 * Makes the children of an element match a description. Children are matched by position, and a falsy one keeps its position.
 * @param {Element} parent
 * @param {Child[]} children
 */
export function render(parent, children) {
  children.forEach((child, index) => {
    const old = parent.childNodes[index];
    const node = child && typeof child === 'object' ? renderTag(parent, old, child) : old instanceof Text ? old : new Text();
    if (node instanceof Text && node.data !== (child || '')) node.data = String(child || '');
    if (!old) parent.append(node); else if (old !== node) old.replaceWith(node);
  });
  while (parent.childNodes.length > children.length) parent.lastChild?.remove();
}

/** @param {Element} parent @param {ChildNode | undefined} old @param {Tag} tag */
function renderTag(parent, old, { tag, attributes, children }) {
  const namespace = tag === 'svg' ? 'http://www.w3.org/2000/svg' : parent.namespaceURI;
  const node = /** @type {HTMLElement} */ (old instanceof Element && old.localName === tag ? old : document.createElementNS(namespace, tag));
  const before = renderedAttributes.get(node) ?? {};
  for (const name of Object.keys({ ...before, ...attributes })) {
    const value = attributes[name];
    if (value === before[name]) continue;
    // The content security policy forbids the style attribute but allows the property.
    if (name.startsWith('on') || name === 'value' || name === 'style') Object.assign(node, { [name]: value ?? null });
    else if (value === false || value === undefined) node.removeAttribute(name);
    else node.setAttribute(name, String(value));
  }
  renderedAttributes.set(node, attributes);
  render(node, children);
  // A list can take its value only after it has the options.
  if (node instanceof HTMLSelectElement && 'value' in attributes && node !== document.activeElement) node.value = String(attributes.value);
  return node;
}

/** Finds an element that the page is known to have. @param {string} selector @param {ParentNode} root */
export const find = (selector, root = document) => /** @type {HTMLElement} */ (root.querySelector(selector));
