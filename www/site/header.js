// The header on a page that isn't the playground's own.
import { followLanguage } from "../language/languages.js";
import { keepOffline, shareAddress } from "./navigation.js";

if (window !== parent) document.documentElement.classList.add("framed");
shareAddress();
followLanguage();
addEventListener("load", keepOffline);
