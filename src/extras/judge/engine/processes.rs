//! The judge's side of its dialogue with the caller, who runs the nodes' processes.

use std::collections::VecDeque;

use super::node::Busy;

/// A command that the caller must execute on a node. Nodes count from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// Start the node.
    Start(usize),
    /// Kill the node without warning.
    Kill(usize),
    /// Suspend the node.
    Pause(usize),
    /// Resume the suspended node.
    Resume(usize),
    /// Write a line to the node's standard input.
    Send(usize, String),
}

/// The commands that the caller has yet to fetch, and the node that is working.
#[derive(Debug, Default)]
pub(super) struct Processes {
    pub(super) busy: Option<Busy>,
    /// The last time at which any node was down, paused or starting.
    pub(super) unready_us: u64,
    starts: u64,
    orders: Vec<Order>,
    /// The lines of an observer that have yet to be handed over, each with its node.
    notices: VecDeque<(usize, String)>,
}

impl Processes {
    /// Orders the start of a node. Returns the number of this start in the run, from 1.
    pub(super) fn start(&mut self, node: usize) -> u64 {
        self.order(Order::Start(node));
        self.starts += 1;
        self.starts
    }

    pub(super) fn order(&mut self, order: Order) {
        self.orders.push(order);
    }

    pub(super) fn take_orders(&mut self) -> Vec<Order> {
        std::mem::take(&mut self.orders)
    }

    pub(super) fn notify(&mut self, node: usize, line: String) {
        self.notices.push_back((node, line));
    }

    pub(super) fn has_notice(&self) -> bool {
        !self.notices.is_empty()
    }

    /// Removes the oldest notice, unless a node is working.
    pub(super) fn next_notice(&mut self) -> Option<(usize, String)> {
        self.notices.pop_front_if(|_| self.busy.is_none())
    }
}
