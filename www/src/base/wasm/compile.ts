/** Compiles a WebAssembly module from a response, while it downloads if the server allows that. */
export async function compile(response: Response): Promise<WebAssembly.Module> {
  if (!response.ok) {
    throw new Error(`${response.url}: ${response.status} ${response.statusText}`);
  }
  // Stream only a response of type `application/wasm`. Browsers refuse to stream any other type,
  // which many simple servers send.
  return response.headers.get("content-type") === "application/wasm"
    ? WebAssembly.compileStreaming(response)
    : WebAssembly.compile(await response.arrayBuffer());
}
