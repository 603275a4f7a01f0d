## The contract's refusals of motions and amendments

why-motion-kind = un veto, una anulación o una votación entre grupos miembros no puede esperar a una reunión
why-motion-not-waiting = la propuesta { $proposal } no es una moción a la espera de su votación
why-motion-not-organiser = solo quien organiza la reunión puede aplazar o cancelar sus mociones
why-motion-not-later = la votación de una moción solo puede pasar a un momento posterior
why-motion-amendment-alone = una enmienda a una moción debe ser la única acción de una propuesta nueva
why-motion-beyond = una enmienda no puede añadir acciones ni destinatarios, ni aumentar un importe
why-motion-second-amendment = cada miembro puede presentar una sola enmienda a una moción
why-motion-unamendable = no se puede enmendar una elección, ni una moción en la que un miembro no vota por estar afectado
why-motion-voting-seconds = la votación en segundos
why-motion-count = el número de mociones
why-motion-amendments = el número de enmiendas
