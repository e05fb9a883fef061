//! Replicas that JavaScript runs, as nodes of the lock-step judge.

use std::collections::VecDeque;

use raftarium_judge::Said;
use raftarium_judge::lock_step::Nodes;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The JavaScript object that runs the replicas. See `www/src/features/own/judge/replica.ts`.
    pub type Replicas;

    #[wasm_bindgen(method)]
    fn clear(this: &Replicas);

    #[wasm_bindgen(method)]
    fn kill(this: &Replicas, node: usize);

    #[wasm_bindgen(method)]
    fn keeps(this: &Replicas, node: usize) -> bool;

    /// True if a replica was ended because it looped endlessly or filled the memory.
    #[wasm_bindgen(method)]
    pub(crate) fn hangs(this: &Replicas) -> bool;

    /// Sends a line to a node, and returns its output. Each output line begins with `>` for standard output,
    /// `#` for standard error, or `!` if the node has ended.
    #[wasm_bindgen(method)]
    fn answer(this: &Replicas, node: usize, line: &str) -> String;
}

impl Replicas {
    /// Resets the replicas, and returns them as the nodes of a new run.
    pub(crate) fn fresh(&self, nodes: usize) -> impl Nodes {
        self.clear();
        Running {
            replicas: self,
            unheard: (0..nodes).map(|_| VecDeque::new()).collect(),
        }
    }
}

struct Running<'a> {
    replicas: &'a Replicas,
    unheard: Vec<VecDeque<Said>>,
}

impl Nodes for Running<'_> {
    /// Only discards the node's unread output. The replica is created when it gets `init`, which carries its
    /// seed.
    fn start(&mut self, node: usize) {
        self.unheard[node].clear();
    }

    fn kill(&mut self, node: usize) {
        self.replicas.kill(node);
    }

    fn send(&mut self, node: usize, line: &str) {
        let answer = self.replicas.answer(node, line);
        let lines = answer.lines().filter_map(|it| it.split_at_checked(1));
        self.unheard[node].extend(lines.map(|(sign, text)| match sign {
            ">" => Said::Out(text.into()),
            "#" => Said::Log(text.into()),
            _ => Said::Ended("ended with an error".into()),
        }));
    }

    fn hear(&mut self, node: usize) -> Option<Said> {
        self.unheard[node].pop_front()
    }

    fn keeps(&self, node: usize) -> bool {
        self.replicas.keeps(node)
    }
}
